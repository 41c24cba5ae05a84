import { useEffect, useState } from 'react';
import { parseKey } from '../../../protocol/keys.ts';
import { late } from '../../base/kit/late.tsx';
import { readCluster } from '../../base/stores/clusterStore.ts';
import { can } from '../../base/stores/permissions.ts';

const ThingMenu = late(async () => (await import('./ThingMenu.tsx')).ThingMenu);

function hasMenu(thing: string): boolean {
  const { pods, components, nodes } = readCluster();
  const row = thing.startsWith('Node/')
    ? nodes[parseKey(thing).name]
    : (pods.get(thing) ?? components[thing]);
  return can('change') && row !== undefined;
}

interface Opened {
  readonly anchor: HTMLElement;
  readonly name: string;
  readonly thing: string;
  readonly at: { readonly x: number; readonly y: number };
}

/**
 * The menu of a thing on the map: right click, or the keyboard's menu key on a focused one. Its
 * code is loaded at the first use.
 */
export function useThingMenu(root: HTMLElement | null) {
  const [opened, setOpened] = useState<Opened>();
  const [open, setOpen] = useState(false);
  useEffect(() => {
    const show = (e: MouseEvent): void => {
      const el = (e.target as HTMLElement).closest<HTMLElement>('[data-id]:not(.edit-node)');
      const thing = el?.dataset['uid'] ?? el?.dataset['id'] ?? '';
      if (!el || !hasMenu(thing)) return;
      e.preventDefault();
      const box = el.getBoundingClientRect();
      const byKey = e.clientX === 0 && e.clientY === 0;
      const at = byKey ? { x: box.left + 12, y: box.top + 24 } : { x: e.clientX, y: e.clientY };
      const name = el.getAttribute('aria-label') ?? '';
      setOpened({ anchor: el.querySelector('button') ?? el, name, thing, at });
      setOpen(true);
    };
    root?.addEventListener('contextmenu', show);
    return () => root?.removeEventListener('contextmenu', show);
  }, [root]);
  return opened && <ThingMenu key={opened.name} {...opened} open={open} onOpen={setOpen} />;
}
