import type { JourneyAnswer } from './journey.ts';

/** The simulated browser gets this many characters of a response. */
export const BODY_MAX = 4000;

/** Returns the part of a response's body that the page shows, and whether there is more. */
export function cutBody(body: string): Pick<JourneyAnswer, 'body' | 'isCut'> {
  return body.length > BODY_MAX ? { body: body.slice(0, BODY_MAX), isCut: true } : { body };
}
