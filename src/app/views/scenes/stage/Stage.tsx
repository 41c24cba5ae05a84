import type { ReactNode } from 'react';
import { useState } from 'react';
import { useSize } from '../../../base/kit/useSize.ts';
import type { Room } from './room.ts';
import { roomIn } from './room.ts';
import './stage.css';

interface Props {
  readonly label: string;
  /** The table for screen readers: its head, then its rows. */
  readonly facts: readonly (readonly string[])[];
  readonly children: (room: Room) => ReactNode;
}

/** Scales a scene's picture to fill its box, and gives screen readers a table in its place. */
export function Stage({ label, facts: [head = [], ...rows], children }: Props) {
  const [element, setElement] = useState<HTMLElement | null>(null);
  const size = useSize(element);
  const room = size.width > 0 && size.height > 0 ? roomIn(size) : undefined;
  return (
    <fieldset className="scene-stage" ref={setElement} aria-label={label}>
      {room && (
        <div
          className="stage-picture"
          style={{ width: room.width, height: room.height, scale: String(room.scale) }}
          aria-hidden="true"
        >
          {children(room)}
        </div>
      )}
      <div className="sr">
        <table data-id="scene/facts">
          <thead>
            <tr>
              {head.map((name) => (
                <th key={name} scope="col">
                  {name}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {rows.map(([name, ...cells]) => (
              <tr key={name}>
                <th scope="row">{name}</th>
                {cells.map((cell, i) => (
                  <td key={head[i + 1]}>{cell}</td>
                ))}
              </tr>
            ))}
          </tbody>
        </table>
      </div>
    </fieldset>
  );
}
