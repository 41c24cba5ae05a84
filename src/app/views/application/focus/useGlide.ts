import { useEffect } from 'react';
import { useApplication } from '../../../base/stores/applicationStore.ts';
import { prefersLessMotion } from '../../../base/kit/prefersLessMotion.ts';

const GLIDE = { duration: 300, easing: 'cubic-bezier(0.2, 0, 0, 1)' };

const cardsIn = (root: HTMLElement) => [...root.querySelectorAll<HTMLElement>('.ov-card')];

/** Lets the cards that stay glide to their new places when a focus opens, moves or closes. The rest fades in. */
export function useGlide(root: HTMLElement | null): void {
  useEffect(() => {
    let frame = 0;
    const stop = useApplication.subscribe(({ focus }, was) => {
      if (!root || focus === was.focus || prefersLessMotion()) return;
      const drawn = root.querySelectorAll<HTMLElement>('.ov-card, .dg-card');
      const before = new Map(
        [...drawn].map((card) => [card.dataset['id'], card.getBoundingClientRect()]),
      );
      const glide = (): void => {
        for (const card of cardsIn(root)) {
          const [from, to] = [before.get(card.dataset['id']), card.getBoundingClientRect()];
          const zoom = to.width / card.offsetWidth;
          if (!from || !(zoom > 0)) continue;
          const start = `${(from.x - to.x) / zoom}px ${(from.y - to.y) / zoom}px`;
          card.animate({ translate: [start, '0 0'] }, GLIDE);
        }
      };
      // The new drawing gets its camera in the next frame.
      frame = requestAnimationFrame(() => (frame = requestAnimationFrame(glide)));
    });
    return () => {
      stop();
      cancelAnimationFrame(frame);
    };
  }, [root]);
}
