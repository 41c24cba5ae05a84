import { useEffect, useRef, useState } from 'react';
import uPlot from 'uplot';
import 'uplot/dist/uPlot.min.css';

/** Reads a token of the theme for the canvas. */
export type Ink = (token: string) => string;

interface Props {
  /** The chart's accessible name. */
  readonly name: string;
  readonly options: (ink: Ink) => Omit<uPlot.Options, 'width' | 'height'>;
  readonly data: uPlot.AlignedData;
}

function inkOf(): Ink {
  const style = getComputedStyle(document.documentElement);
  return (token) => style.getPropertyValue(token).trim();
}

/** Returns the theme's colour reader. It changes with the theme, so that canvases repaint. */
function useInk(): Ink {
  const [ink, set] = useState(inkOf);
  useEffect(() => {
    const themed = new MutationObserver(() => set(inkOf));
    themed.observe(document.documentElement, { attributeFilter: ['data-theme'] });
    return () => themed.disconnect();
  }, []);
  return ink;
}

/** Renders a chart that fills its container. */
export function Plot({ name, options, data }: Props) {
  const place = useRef<HTMLElement>(null);
  const ink = useInk();
  useEffect(() => {
    const box = place.current!;
    const size = () => ({ width: box.clientWidth, height: box.clientHeight });
    const plot = new uPlot({ ...options(ink), ...size() }, data, box);
    const sized = new ResizeObserver(() => plot.setSize(size()));
    sized.observe(box);
    return () => {
      sized.disconnect();
      plot.destroy();
    };
  }, [options, data, ink]);
  return <figure ref={place} className="plot" aria-label={name} />;
}
