import { expect, it } from 'vitest';
import { placeEditor, placeForm } from './placement.ts';

const buttonAt = (left: number, top: number) => ({ left, right: left + 24, top, bottom: top + 24 });
const around = {
  window: { width: 1366, height: 1000 },
  ceiling: 48,
  waiting: [{ left: 700, right: 900, top: 305, bottom: 350 }],
  plane: { left: 550, right: 1350, top: 100, bottom: 300 },
  workers: { left: 400, right: 1350, top: 360, bottom: 600 },
  button: buttonAt(1000, 370),
};
const editor = (height: number, button = around.button) =>
  placeEditor({ width: 800, height }, { ...around, button });

it('leaves the control plane’s gutter free, and points to a pencil in the first row', () => {
  expect(editor(200)).toEqual({ left: 550, top: 100, stemLeft: 462, stemHeight: 70 });
  expect(editor(200, buttonAt(1000, 500)).stemHeight).toBe(0);
});

it('draws no line through a Pending Pod', () => {
  expect([888, 889].map((left) => editor(200, buttonAt(left, 370)).stemHeight)).toEqual([0, 70]);
});

it('moves up and then below, instead of covering a worker or the top bar', () => {
  expect(editor(312).top).toBe(48);
  expect(editor(313)).toMatchObject({ top: 608, stemHeight: 0 });
});

it('opens the form for a new node at its button', () => {
  const form = placeForm({ width: 460, height: 180 }, { ...around, button: buttonAt(410, 570) });
  expect(form).toEqual({ left: 402, top: 382, stemLeft: 20, stemHeight: 8 });
});
