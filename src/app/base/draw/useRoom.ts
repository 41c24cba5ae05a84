import { useState } from 'react';
import { useSize } from '../kit/useSize.ts';

/** Measures the room of a picture. Returns its size, the `ref` for the element that has it, and that element. */
export function useRoom() {
  const [element, setElement] = useState<HTMLElement | null>(null);
  return [useSize(element), setElement, element] as const;
}
