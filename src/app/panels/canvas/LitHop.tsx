import { useEffect, useEffectEvent } from 'react';
import { rectStyle } from '../../base/kit/geometry.ts';
import type { Layout } from '../../base/graph/layout.ts';
import { usePlayback } from '../../base/stores/playback.ts';
import { traffic } from '../../base/stores/traffic.ts';
import { openMessage } from '../../base/stores/viewStore.ts';
import { Button } from '../../base/kit/Button.tsx';
import { useEndedProcess } from './useEndedProcess.ts';
import { useLitEnds } from './useLitEnds.ts';
import { useLitWays } from './useLitWays.ts';
import { LitRoutes } from './LitRoutes.tsx';

/** Renders the highlighted hop: its line with a halo, its ends and its flag. */
export function LitHop({ layout }: { layout: Layout }) {
  const { hop, pairs, routes, flag } = useLitWays(layout);
  const travels = usePlayback((p) => p.travels);
  useLitEnds(hop);
  useEndedProcess(hop);
  // A new layout does not send the mark again.
  const currentPairs = useEffectEvent(() => pairs);
  useEffect(() => {
    if (hop && travels) traffic.send(currentPairs(), hop);
    else traffic.clearLit();
  }, [hop, travels]);
  const [first] = routes;
  if (!hop || !first) return null;
  const hue = hop.failed ? 'fail' : first.kind;
  return (
    <>
      <LitRoutes {...{ layout, routes, hue }} />
      {flag && (
        <Button
          look="plain"
          tabIndex={-1}
          className={`flag nopan ${hue}`}
          style={rectStyle(flag.box)}
          aria-hidden="true"
          onClick={() => openMessage(undefined)}
        >
          {flag.text}
        </Button>
      )}
    </>
  );
}
