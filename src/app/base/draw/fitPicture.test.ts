import { describe, expect, it } from 'vitest';
import { fitPicture } from './fitPicture.ts';
import { PLACES } from './Place.ts';

const full = { width: 1000, height: 600, smallestText: 16 };
const low = { width: 1000, height: 200, smallestText: 20 };
const upright = { width: 360, height: 700, smallestText: 14 };

describe('a picture in a box', () => {
  it('has the fullest layout that is legible, as large as it fits', () => {
    const fit = fitPicture({ ...PLACES.page, box: { width: 1200, height: 480 } }, [full, low]);
    expect(fit).toMatchObject({ layout: full, scale: 0.8, overflows: false, isCramped: false });
    expect(fit.box).toEqual({ width: 1500, height: 600 });
  });

  it('has a more compact layout where the place asks for larger text', () => {
    const box = { width: 1200, height: 480 };
    expect(fitPicture({ ...PLACES.slide, box }, [full, low])).toMatchObject({
      layout: low,
      scale: 1.2,
    });
  });

  it('is legible in print from 8 pt on', () => {
    const isCramped = (width: number) =>
      fitPicture({ ...PLACES.print, box: { width, height: Infinity } }, [full]).isCramped;
    expect([isCramped(660), isCramped(667)]).toEqual([true, false]);
  });

  it('is not enlarged beyond its limit', () => {
    const box = { width: 900, height: Infinity };
    expect(fitPicture({ ...PLACES.page, box }, [{ ...upright, scaleMax: 1.2 }]).scale).toBe(1.2);
  });

  it('scrolls only if no layout is legible, and then as little as it can', () => {
    const fit = fitPicture({ ...PLACES.page, box: { width: 1000, height: 100 } }, [
      full,
      low,
      upright,
    ]);
    expect(fit).toMatchObject({ layout: low, scale: 0.6, overflows: true, isCramped: true });
  });

  it('scrolls downward, never sideways', () => {
    const box = { width: 360, height: 400 };
    expect(fitPicture({ ...PLACES.page, box }, [low, upright]).layout).toBe(upright);
    expect(fitPicture({ ...PLACES.page, box }, [low])).toMatchObject({
      scale: 0.36,
      isCramped: true,
    });
  });

  it('stays whole on a slide, in the layout with the largest text', () => {
    const fit = fitPicture({ ...PLACES.slide, box: { width: 1000, height: 150 } }, [
      full,
      low,
      upright,
    ]);
    expect(fit).toMatchObject({ layout: low, scale: 0.75, overflows: false, isCramped: true });
  });
});
