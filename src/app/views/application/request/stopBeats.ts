import type { KeyAfter, TextKeys } from '../../../base/kit/translate.ts';
import type { Journey, Stop } from '../../../../protocol/journey.ts';
import { verdictOf } from '../../../../protocol/outcome.ts';
import { HOP_MS } from '../../../base/stores/Director.ts';
import type { Beat } from '../../../base/stores/Scene.ts';

/** How long the dot waits at a stop at Story pace, ms. */
const REST_MS = 2500;

/** The titles of the stops that follow the choice of a rule. */
const TITLES: Partial<Record<Stop['code'], TextKeys['request']>> = {
  'route.split': 'title.weights',
  'route.redirect': 'title.filter',
  'route.rewrite': 'title.filter',
  'route.headers': 'title.filter',
  'route.BackendNotFound': 'title.backend',
  'route.RefNotPermitted': 'title.backend',
  'route.noBackend': 'title.backend',
};

/** Returns the key of a stop's title in `request.json`. */
export function titleOf({ code, params }: Stop): TextKeys['request'] {
  const place = code.slice(0, code.indexOf('.'));
  if (place === 'answer') return params['name'] ? 'title.answerTo' : 'title.answer';
  if (place === 'ingress' && !params['name']) return 'title.controller';
  return TITLES[code] ?? `title.${place as KeyAfter<'request:title.'>}`;
}

/** Returns a beat for each stop. `isFault` decides whether a last stop has the mark of a failure. */
export function stopBeats(
  { stops }: Journey,
  isStory: boolean,
  isFault: (index: number) => boolean,
): readonly Beat[] {
  return stops.map((stop, i) => ({
    name: `request:${titleOf(stop)}`,
    caption: `request:say.${stop.code}`,
    params: stop.params,
    ms: HOP_MS + (isStory ? REST_MS : 0),
    silent: !isStory && !stop.last && i < stops.length - 1,
    ...(stop.last && isFault(i) && { result: 'failed' }),
  }));
}

/** Returns a caption without a stop, by its key in `request.json`. */
export function note(
  key: TextKeys['request'],
  result: NonNullable<Beat['result']>,
  params = {},
): Beat {
  return { name: 'request:name', caption: `request:${key}`, params, ms: 0, result };
}

/** Returns the only caption of a request while causes are hidden. */
export function symptomBeat(journey: Journey): Beat {
  const { host, path, outcome, answer } = journey;
  const params = { target: host + path, status: `${answer?.status} ${answer?.reason}` };
  const result = verdictOf(outcome, answer?.status);
  return note(`symptom.${outcome}`, result, params);
}
