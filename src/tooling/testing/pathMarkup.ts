import i18next from 'i18next';
import type { ReactNode } from 'react';
import { createElement } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { initReactI18next } from 'react-i18next';
import { josa } from '../../protocol/josa.ts';
import en from '../../app/views/traffic/path/path.en.json' with { type: 'json' };
import ko from '../../app/views/traffic/path/path.ko.json' with { type: 'json' };
import { PathPicture } from '../../app/views/traffic/path/PathPicture.tsx';
import type { PathProps } from '../../app/views/traffic/path/PathProps.ts';
import { textWidth } from '../../app/base/kit/textWidth.ts';

/** An element of the picture once its animations have ended. */
export interface Shape {
  readonly tag: string;
  readonly attributes: Readonly<Record<string, string>>;
  readonly children: Shape[];
  text: string;
}

i18next.use({ type: 'postProcessor', name: 'josa', process: josa }).use(initReactI18next);
await i18next.init({
  lng: 'en',
  resources: { en: { path: en }, ko: { path: ko } },
  keySeparator: false,
  postProcess: ['josa'],
  interpolation: { escapeValue: false },
  parseMissingKeyHandler: (key: string, fallback?: string) => fallback ?? `MISSING ${key}`,
});

/** Renders the picture and returns its elements. */
export function drawPath(props: Omit<PathProps, 'count'> & Partial<PathProps>): Shape {
  const count = { services: 4, own: 4 };
  return shapesOf(createElement(PathPicture, { count, ...props }));
}

/** Renders any picture and returns its elements. */
export function shapesOf(picture: ReactNode): Shape {
  const markup = renderToStaticMarkup(picture);
  const open: Shape[] = [{ tag: '', attributes: {}, children: [], text: '' }];
  for (const [, closes, tag, rest = '', text] of markup.matchAll(/<(\/?)(\w+)([^>]*)>|([^<]+)/g)) {
    if (text !== undefined) open.at(-1)!.text += text;
    else if (closes) open.pop();
    else {
      const pairs = [...rest.matchAll(/([\w-]+)="([^"]*)"/g)].map((m) => [m[1]!, m[2]!] as const);
      const shape = { tag: tag!, attributes: Object.fromEntries(pairs), children: [], text: '' };
      if (!hasClass(shape, 'path-until')) open.at(-1)!.children.push(shape);
      open.push(shape);
    }
  }
  return open[0]!;
}

export function hasClass({ attributes }: Shape, name: string): boolean {
  return attributes['class']?.split(' ').includes(name) ?? false;
}

/** Returns the elements with a tag, a class or a `data-part`, in their order. */
export function find(shape: Shape, name: string): readonly Shape[] {
  const is = shape.tag === name || shape.attributes['data-part'] === name || hasClass(shape, name);
  return is ? [shape] : shape.children.flatMap((child) => find(child, name));
}

/** Returns the texts within each of the elements that `find` returns. */
export function textsOf(shape: Shape, name: string): readonly string[] {
  const within = (s: Shape): readonly string[] => {
    const parts = [s.text, ...s.children.flatMap(within)];
    return s.tag === 'text' ? [parts.join('')] : parts;
  };
  return find(shape, name).map((s) => within(s).filter(Boolean).join(' '));
}

interface Placed {
  readonly text: string;
  readonly left: number;
  readonly right: number;
  readonly top: number;
  readonly bottom: number;
  /** A flag is opaque, and may cover other labels. */
  readonly onFlag: boolean;
}

function labelsOf(
  s: Shape,
  [dx, dy]: readonly [number, number],
  inFlag: boolean,
): readonly Placed[] {
  const { transform = '', style = '', x, y } = s.attributes;
  const [, moveX = 0, moveY = 0] =
    /translate\((\S+) (\S+)\)/.exec(transform) ?? /([\d.]+),([\d.]+)&#x27;\)/.exec(style) ?? [];
  const onFlag = inFlag || hasClass(s, 'path-flag');
  if (s.tag !== 'text') {
    return s.children.flatMap((c) => labelsOf(c, [dx + Number(moveX), dy + Number(moveY)], onFlag));
  }
  const text = s.text + s.children.map((span) => span.text).join('');
  const font = (['mono', 'sans'] as const).find((name) => hasClass(s, `draw-${name}`));
  const anchor = s.attributes['text-anchor'];
  const size = Number(s.attributes['font-size']);
  // A label that may not get smaller has narrower letters instead.
  const narrowing = Number(/^scale\((\S+) 1\)$/.exec(transform)?.[1] ?? 1);
  const width = textWidth(text, size, font) * narrowing;
  const left =
    dx + Number(x) * narrowing - width * (anchor === 'end' ? 1 : anchor === 'middle' ? 0.5 : 0);
  const top = dy + Number(y) - size * 0.42;
  const box = { left, right: left + width, top, bottom: top + size * 0.84 };
  return text === '' ? [] : [{ text, ...box, onFlag }];
}

/** Returns the labels that overlap, leave the picture or lack their text. */
export function labelFaults(picture: Shape): readonly string[] {
  const labels = labelsOf(picture, [0, 0], false);
  const meet = (a: Placed, b: Placed): boolean =>
    a.onFlag === b.onFlag &&
    a.left < b.right &&
    b.left < a.right &&
    a.top < b.bottom &&
    b.top < a.bottom;
  const [, , width, height] = find(picture, 'svg')[0]!
    .attributes['viewBox']!.split(' ')
    .map(Number);
  const isCut = (l: Placed): boolean =>
    l.left < 0 || l.right > width! || l.top < 0 || l.bottom > height!;
  return [
    ...labels.flatMap((a, i) =>
      labels.slice(i + 1).flatMap((b) => (meet(a, b) ? `${a.text} meets ${b.text}` : [])),
    ),
    ...labels.filter(isCut).map((l) => `${l.text} is cut`),
    ...textsOf(picture, 'figure').flatMap(
      (all) => all.match(/MISSING \S+|\{\{\w+|undefined|NaN/g) ?? [],
    ),
  ];
}
