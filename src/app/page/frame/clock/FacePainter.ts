import { clockParts } from '../../../base/kit/clock.ts';
import type { FaceLook, ToFace } from './ToFace.ts';

/** Writes the clock's text, in a worker of its own. */
export class FacePainter {
  #g: OffscreenCanvasRenderingContext2D | undefined;
  #look: FaceLook | undefined;
  #us = 0;

  hear(m: ToFace): void {
    if (m.say === 'canvas') this.#g = m.canvas.getContext('2d')!;
    else if (m.say === 'time') this.#us = m.us;
    else this.#look = m.look;
    if (m.say === 'look') this.renew();
    else this.#draw();
  }

  /** Redraws from scratch after a change of size or colour, or after a font has loaded. */
  renew(): void {
    const g = this.#g;
    const look = this.#look;
    if (!g || !look) return;
    g.canvas.width = Math.round(look.width * look.ratio);
    g.canvas.height = Math.round(look.height * look.ratio);
    g.scale(look.ratio, look.ratio);
    g.font = look.font;
    g.letterSpacing = look.letterSpacing;
    g.textRendering = 'geometricPrecision';
    this.#draw();
  }

  #draw(): void {
    const g = this.#g;
    const look = this.#look;
    if (!g || !look) return;
    g.clearRect(0, 0, look.width, look.height);
    const [seconds, fraction] = clockParts(this.#us);
    const size = g.measureText(seconds);
    const { fontBoundingBoxAscent: up, fontBoundingBoxDescent: down } = size;
    const y = Math.round((look.height + up - down) / 2);
    g.fillStyle = look.colours[0];
    g.fillText(seconds, 0, y);
    g.fillStyle = look.colours[1];
    g.fillText(fraction.slice(0, look.digits), size.width, y);
  }
}
