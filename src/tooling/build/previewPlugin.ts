import type { Plugin } from 'vite';

/** Returns `VITE_PUBLIC_URL` with a closing slash, if it is set. */
export function publicUrlOf(env: Readonly<Record<string, unknown>>): string | undefined {
  const url = env['VITE_PUBLIC_URL'];
  return typeof url === 'string' && url !== '' ? url.replace(/\/?$/, '/') : undefined;
}

/** Names the preview picture for chats. Most of them need the full address: `VITE_PUBLIC_URL`. */
export function previewPlugin(): Plugin {
  let folder = './';
  return {
    name: 'preview',
    configResolved({ env }) {
      folder = publicUrlOf(env) ?? './';
    },
    transformIndexHtml: () => [
      {
        tag: 'meta',
        attrs: { property: 'og:image', content: `${folder}preview.png` },
        injectTo: 'head',
      },
    ],
  };
}
