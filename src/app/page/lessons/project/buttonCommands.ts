import type { TaskButton } from '../../../base/stores/lessonStore.ts';
import { isObject, parseAddress } from '../../../views/application/request/address.ts';

/**
 * Shells agree on no way of escaping, so a command takes only characters that all of them keep between
 * double quotes. Modifier letters are left out because Windows can turn one into a quote.
 */
const UNSAFE = /[^\p{Lu}\p{Ll}\p{Lo}\d _:/.,=?+-]/gu;

const isSafe = (text: string): boolean => text !== '' && text.search(UNSAFE) < 0;

const nameOf = (object: string): string | undefined => object.split('/')[1];

/** A button of a lesson as the download lists it. */
interface ButtonCommand {
  readonly label: string;
  /** Is undefined if a shell on the learner's computer could misread the request. */
  readonly command: string | undefined;
}

/** Returns the `curl` commands that send the buttons' requests through a port-forward. Those for another object are left out. */
export function buttonCommands(
  buttons: readonly TaskButton[],
  forwarded: string,
  port: number,
): readonly ButtonCommand[] {
  return buttons.flatMap(({ label, request, method, body }) => {
    const address = parseAddress(request);
    if (typeof address === 'string') return [];
    if (isObject(address) && nameOf(address.host) !== nameOf(forwarded)) return [];
    const url = `http://localhost:${port}${address.path}`;
    const words = [
      'curl -i',
      ...(method === 'GET' ? [] : ['-X', method]),
      ...(body === undefined ? [] : ['--data-raw', `"${body}"`]),
      `"${url}"`,
    ];
    const hasCommand = isSafe(url) && (body === undefined || isSafe(body));
    return { label: label.replace(UNSAFE, ' '), command: hasCommand ? words.join(' ') : undefined };
  });
}
