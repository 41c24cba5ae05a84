import type { TaskButton } from '../../../base/stores/lessonStore.ts';
import { isObject, parseAddress } from '../../../views/application/request/address.ts';

/** A lesson's text goes into a command for the learner's own computer, so it must stay one word on one line. */
function word(text: string): string {
  if (/^[\p{L}\d_:/.-]+$/u.test(text)) return text;
  return `'${text.replaceAll("'", String.raw`'\''`).replace(/\p{Cc}/gu, ' ')}'`;
}

const nameOf = (object: string): string | undefined => object.split('/')[1];

/** Returns the `curl` commands that send the buttons' requests through a port-forward. Those for another object are left out. */
export function buttonCommands(
  buttons: readonly TaskButton[],
  forwarded: string,
  port: number,
): readonly string[] {
  return buttons.flatMap(({ request, method, body }) => {
    const address = parseAddress(request);
    if (typeof address === 'string') return [];
    if (isObject(address) && nameOf(address.host) !== nameOf(forwarded)) return [];
    return [
      'curl -i',
      ...(method === 'GET' ? [] : ['-X', method]),
      ...(body === undefined ? [] : ['--data-raw', word(body)]),
      word(`http://localhost:${port}${address.path}`),
    ].join(' ');
  });
}
