import { useEffect, useState } from 'react';
import type { Application } from '../../../../protocol/application.ts';
import { fetchLate, reportUnloaded } from '../../../base/kit/fetchLate.ts';
import type { Setting } from '../diagram/layout/Drawing.ts';

type Picture = Setting['gatewayPicture'];

let loaded: Picture;

async function load(): Promise<Picture> {
  const [code] = await Promise.all([import('./gatewayPicture.ts'), import('./gateway.css')]);
  return (loaded = code.gatewayPicture);
}

export const hasGatewayApi = ({ namespaces }: Application): boolean =>
  namespaces.some((ns) => ns.gatewayApi);

/** Returns the layout of Gateways and routes. It is loaded when the first of them exists. */
export function usePicture(isNeeded: boolean): Picture {
  const [picture, setPicture] = useState(() => loaded);
  useEffect(() => {
    if (isNeeded) fetchLate(load).then((found) => setPicture(() => found), reportUnloaded);
  }, [isNeeded]);
  return picture;
}
