import type { Kind } from '../../../engine/api/Kind.ts';
import type { Invocation } from '../cli/Command.ts';
import { hasReason, KubectlError, quoted, StatusError } from '../../../engine/kubectl/errors.ts';
import type { KubeRequest } from '../../../engine/kubectl/KubeRequest.ts';

/** Objects in one response, as in kubectl. */
export const CHUNK_SIZE = '500';

/** Objects that a command keeps in memory at once. */
const HELD_MAX = 20_000;

/** A list or a Table. */
export interface Page {
  readonly metadata?: { readonly continue?: string; readonly remainingItemCount?: number };
}

/** Adds the selectors to the error of a list. Models: cli-runtime pkg/resource/selector.go Visit */
function withSelectors(e: unknown, kind: Kind, query: KubeRequest['query'] = {}): unknown {
  if (!hasReason(e, 'BadRequest') && !hasReason(e, 'NotFound')) return e;
  const { status } = e as StatusError;
  const type = quoted(`${kind.group}/${kind.version}, Resource=${kind.resource}`);
  const [labels = '', fields = ''] = [query['labelSelector'], query['fieldSelector']] as string[];
  const which = `match label selector ${quoted(labels)}, field selector ${quoted(fields)}`;
  const what = labels + fields === '' ? `list ${type}` : `find ${type} that ${which}`;
  return new StatusError({ ...status, message: `Unable to ${what}: ${status.message ?? ''}` });
}

/** Reads a collection in chunks. The next chunk is requested when the output has been taken. */
export async function* listPages<P extends Page>(
  c: Invocation,
  kind: Kind,
  request: Omit<KubeRequest, 'method'>,
): AsyncGenerator<P> {
  const size = Number(c.flags.text('chunk-size') || CHUNK_SIZE);
  const limit = String(size > 0 ? Math.min(size, HELD_MAX) : HELD_MAX);
  for (let token = ''; ; await c.env.drained?.()) {
    const query = { ...request.query, limit, ...(token && { continue: token }) };
    const page = (await c.client.ask({ ...request, method: 'GET', query }).catch((e: unknown) => {
      throw withSelectors(e, kind, query);
    })) as P;
    yield page;
    token = page.metadata?.continue ?? '';
    if (token === '') return;
  }
}

/** Throws when the objects read so far and those after a page are too many to keep. */
export function checkHeld(count: number, page: Page): void {
  if (count + (page.metadata?.remainingItemCount ?? 0) <= HELD_MAX) return;
  throw new KubectlError(
    `not modelled: more than ${HELD_MAX} objects in memory at once. Select fewer with -n, -l or --field-selector; unsorted tables and -o name, custom-columns, yaml and json have no limit`,
  );
}
