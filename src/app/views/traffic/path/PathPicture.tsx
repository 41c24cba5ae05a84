import { type ReactNode, useLayoutEffect, useRef } from 'react';
import { useTranslation } from 'react-i18next';
import { plainText } from '../../../../protocol/markup.ts';
import { Controls } from './Controls.tsx';
import { Arch, Redirects } from './draw/Arch.tsx';
import { Backends } from './draw/Backends.tsx';
import { Client } from './draw/Client.tsx';
import { Conntrack } from './draw/Conntrack.tsx';
import { Dial, DialFace } from './draw/Dial.tsx';
import { Gates } from './draw/Gates.tsx';
import { Grid, GridCells, GridDie } from './draw/Grid.tsx';

import { Ladder } from './draw/Ladder.tsx';
import { Machines } from './draw/Machines.tsx';
import { Packet, Trail } from './draw/Packet.tsx';
import { RuleWriter } from './draw/RuleWriter.tsx';
import { Wires } from './draw/Wires.tsx';
import { Drawing } from './drawing.ts';
import { Facts } from './Facts.tsx';
import { FRAME } from './geometry.ts';
import type { PathProps } from './PathProps.ts';
import { beatsOf } from './steps.ts';
import './path.css';
import './pathMotion.css';

const MECHANISMS = { userspace: Redirects, iptables: Ladder, ipvs: Dial, nftables: Grid };

const VIEW_BOX = `${FRAME.x} ${FRAME.y} ${FRAME.width} ${FRAME.height}`;

/** A part of the drawing. The browser paints an SVG again as a whole when anything in it moves. */
function Layer({ children }: { children: ReactNode }) {
  return (
    <svg viewBox={VIEW_BOX} aria-hidden="true">
      {children}
    </svg>
  );
}

/** Returns the ref of an element whose animations start again when `run` changes. */
function useRestarted(run: string) {
  const ref = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const stage = ref.current!;
    stage.classList.add('path-rewound');
    // This call applies the styles, which ends the animations.
    stage.getAnimations({ subtree: true });
    stage.classList.remove('path-rewound');
    // oxlint-disable-next-line react-hooks/exhaustive-deps -- the effect is for each new run
  }, [run]);
  return ref;
}

/** The path of a request through the client's node. It renders once for each beat; CSS moves it. */
export function PathPicture(props: PathProps) {
  const { t } = useTranslation('path');
  const { setting, request, later, dimmed, menus, onBackend } = props;

  const d = new Drawing(props);
  const { mode, node, service } = d.setting;
  const captions = request
    ? beatsOf(request, later).map((b) => plainText(t(b.caption, b.params)))
    : [];
  const resting = t('resting', { node: node.name, mode, service: service.name });
  const Mechanism = MECHANISMS[mode];
  const aside = d.bypasses ? 'unused' : undefined;
  const stage = useRestarted(`${request?.id} ${later} ${d.quick}`);
  return (
    <figure
      className={`path-picture ${dimmed ? 'dimmed' : ''}`}
      aria-label={t('label')}
      data-id="path"
      data-mode={mode}
    >
      <div className="path-stage" ref={stage}>
        {/* oxlint-disable-next-line jsx-a11y/prefer-tag-over-role */}
        <svg viewBox={VIEW_BOX} role="img" aria-label={captions[d.beat] ?? resting}>
          <Machines d={d} />
          <g className={aside}>
            {mode === 'ipvs' && <DialFace d={d} hasMenu={menus?.scheduler !== undefined} />}
            {mode === 'nftables' && <GridCells d={d} />}
          </g>
          <Wires d={d} />
          <RuleWriter key={setting.node.name} d={d} syncedAt={setting.syncedAt} />
        </svg>
        <Layer>
          <Trail d={d} />
        </Layer>
        <Layer>
          <g className={aside}>
            <Mechanism d={d} />
            {mode !== 'userspace' && <Gates d={d} />}
          </g>
          {mode === 'userspace' ? <Arch d={d} /> : <Conntrack d={d} />}
        </Layer>
        <Layer>
          <Client d={d} menus={menus} />
          <Backends d={d} />
        </Layer>
        <Layer>
          <Packet d={d} />
          {mode === 'nftables' && d.isAt('pick') && <GridDie d={d} />}
        </Layer>
        {!dimmed && <Controls d={d} menus={menus} onBackend={onBackend} />}
      </div>
      {!dimmed && <Facts d={d} captions={captions} />}
    </figure>
  );
}
