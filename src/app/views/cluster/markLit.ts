import type { Layout } from '../../base/graph/layout.ts';
import { binaryOf, machineOf } from '../../base/story/actors.ts';
import type { Hop } from '../../base/story/Hop.ts';
import { waysOf } from '../../panels/canvas/waysOf.ts';

/** What a slide points out on the map. */
export interface Emphasis {
  /** The parts that are drawn in full. */
  readonly parts: readonly string[];
  readonly light: readonly string[];
  readonly hop: Hop | undefined;
}

/** Marks the map's elements as lit or pale. React would overwrite a class when their state changes. */
export function markLit(map: HTMLElement, { parts, light, hop }: Emphasis, layout: Layout): void {
  const ends = waysOf(layout, hop).pairs.flatMap(({ from, to }) => [from, to]);
  const bandOf = (id: string): string => {
    const place = layout.places.get(machineOf(id));
    return place ? (place.controlPlane ? 'control-plane' : 'workers') : '';
  };
  // A Pod keeps the colors of its status, and gets an outline below.
  for (const element of map.querySelectorAll<HTMLElement>('[data-actor]:not(.pod)')) {
    const id = element.dataset['actor']!;
    const isLit = hop ? ends.includes(id) : light.includes(binaryOf(id)) || light.includes(id);
    const isNamed = parts.includes(binaryOf(id)) || light.includes(bandOf(id));
    element.dataset['look'] = isLit ? 'lit' : isNamed && !hop ? 'plain' : 'pale';
  }
  for (const tray of map.querySelectorAll<HTMLElement>('.zone-tray'))
    tray.toggleAttribute('data-lit', light.includes(tray.dataset['zone']!));
  const trayless = light.filter((name) => !layout.trays.some(({ zone }) => zone === name));
  const nodes = [...layout.places.values()]
    .filter(({ name, zone = '' }) => light.includes(name) || trayless.includes(zone))
    .map(({ name }) => `Node/${name}`);
  const keys = [...light, ...nodes];
  const elements = [...map.querySelectorAll<HTMLElement>('.host, [data-id^="Pod/"]')];
  // `Pod/default/web` means the Pods of the workload, unless a Pod has exactly that name.
  const prefixes = light.filter(
    (key) => key.startsWith('Pod/') && !elements.some(({ dataset }) => dataset['id'] === key),
  );
  for (const element of elements) {
    const { id = '', actor = '' } = element.dataset;
    element.toggleAttribute(
      'data-lit',
      keys.includes(id) || ends.includes(actor) || prefixes.some((key) => id.startsWith(`${key}-`)),
    );
  }
}
