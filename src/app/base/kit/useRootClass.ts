import { useLayoutEffect } from 'react';

const holders = new Map<string, number>();

function count(name: string, change: number): void {
  holders.set(name, (holders.get(name) ?? 0) + change);
  document.documentElement.classList.toggle(name, holders.get(name)! > 0);
}

/** Gives the root a class while a component is shown. `:root:has()` would search the page after every change. */
export function useRootClass(name: string, isOn = true): void {
  useLayoutEffect(() => {
    if (!isOn) return undefined;
    count(name, 1);
    return () => count(name, -1);
  }, [name, isOn]);
}
