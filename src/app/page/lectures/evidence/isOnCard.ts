import type { Slide } from '../Slide.ts';

/** Returns whether a slide shows a command with its output, and so need not repeat it below its text. */
export function isOnCard(command: string, { evidence = [] }: Slide): boolean {
  return evidence.some(({ rows }) => rows[0]!.text === `$ ${command}`);
}
