import { byteLength } from '../../go/bytes.ts';

/** The default of nginx's `client_max_body_size`, and of `proxy-body-size` in ingress-nginx. */
export const USUAL_BODY_LIMIT = 2 ** 20;

/** Returns the bytes of a size such as `8m`, if it is valid. Models: nginx ngx_parse_offset */
export function nginxSize(text = ''): number | undefined {
  const [, digits, unit = ' '] = /^(\d{1,18})([kmg])?$/.exec(text.toLowerCase()) ?? [];
  return digits === undefined ? undefined : Number(digits) * 1024 ** ' kmg'.indexOf(unit);
}

/** Returns the size of a body that is above a limit. A limit of 0 turns the check off. */
export function excessOf(body: string, limit: number) {
  const bytes = byteLength(body);
  return limit > 0 && bytes > limit ? { bytes, limit } : undefined;
}
