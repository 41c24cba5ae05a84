import mono from '../../../base/kit/fonts/kubarium-mono.woff2';
import { FacePainter } from './FacePainter.ts';
import type { ToFace } from './ToFace.ts';

const painter = new FacePainter();

self.onmessage = ({ data }: MessageEvent<ToFace>) => painter.hear(data);

// A worker has no access to the page's fonts.
const font = new FontFace('Kubarium Mono', `url(${mono})`);
(self as unknown as { readonly fonts: FontFaceSet }).fonts.add(font);
void font.load().then(() => painter.renew());
