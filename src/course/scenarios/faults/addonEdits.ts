import type { UsualFault } from './UsualFault.ts';

/** `kubectl` in the namespace of the add-ons. */
export const KUBECTL = 'kubectl -n kube-system';

function edit(object: string, from: string, to: string): string {
  return `${KUBECTL} get ${object} -o yaml | sed 's#${from}#${to}#' | kubectl replace -f -`;
}

/** Returns the commands that replace a text in an object and restore it. `then` makes a changed ConfigMap take effect. */
export function editing(
  object: string,
  right: string,
  wrong: string,
  ...then: readonly string[]
): Pick<UsualFault, 'on' | 'breaks' | 'mends'> {
  return {
    on: 'control-plane',
    breaks: [edit(object, right, wrong), ...then],
    mends: [edit(object, wrong, right), ...then],
  };
}
