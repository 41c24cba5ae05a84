import { useState } from 'react';
import { useSize } from '../kit/useSize.ts';

/** Measures the box of a picture. Returns its size, the `ref` for the element that has it, and that element. */
export function useBox() {
  const [element, setElement] = useState<HTMLElement | null>(null);
  return [useSize(element), setElement, element] as const;
}
