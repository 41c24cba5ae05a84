import { templateOf } from '../../../engine/api/helpers/podTemplate.ts';
import type { KubeObject } from '../../../engine/api/meta/ObjectMeta.ts';
import type { KubeResponse } from '../../../engine/kubectl/KubeRequest.ts';
import { SECOND } from '../../../engine/sim/time.ts';
import { listAt, textAt } from '../print/read.ts';
import type { Transport } from './Transport.ts';

// Whatever applies files or runs steps for the user waits for admission webhooks that are still
// starting. Only a command in a shell gets their error at once, as on a real cluster.

/** The whole wait, and the longest pause between two tries. */
const WAIT_US = 60 * SECOND;
const PAUSE_MAX_US = 4 * SECOND;

/** Waiting does not create a Service or a port, and does not change a certificate. */
const UNANSWERED =
  /webhook "([^"]+)": failed to call webhook: Post "[^"]*": (?!service "|no service port|tls: )/;

/** Returns the name of the webhook that has not answered, if it may do so later. */
function awaitedBy({ code, body }: KubeResponse): string | undefined {
  return code === 500 ? UNANSWERED.exec(textAt(body, 'message'))?.[1] : undefined;
}

/**
 * Returns a transport that repeats the requests whose webhook does not answer, for a minute in all.
 * `onWait` gets the webhook's name before each pause.
 */
export function patient(
  transport: Transport,
  stop = new AbortController().signal,
  onWait?: (webhook: string) => void,
): Transport {
  if (transport.isPatient) return transport;
  let until: number | undefined;
  return {
    isPatient: true,
    async request(request, signal) {
      for (let us = SECOND; ; us = Math.min(2 * us, PAUSE_MAX_US)) {
        const response = await transport.request(request, signal);
        const webhook = awaitedBy(response);
        if (!webhook) return response;
        until ??= transport.now() + WAIT_US;
        if (transport.now() >= until) return response;
        onWait?.(webhook);
        await transport.sleep(us, signal ?? stop);
        if ((signal ?? stop).aborted) return response;
      }
    },
    watch: (request, onEvent, signal) => transport.watch(request, onEvent, signal),
    now: () => transport.now(),
    sleep: (us, signal) => transport.sleep(us, signal),
    beforeApply: (objects) => transport.beforeApply?.(objects),
    skipped: transport.skipped,
  };
}

/** An object of a file, with the namespace that it will get. */
interface Placed {
  readonly namespace: string;
  readonly object: KubeObject;
}

/**
 * Moves a configuration of webhooks behind the file's Services and workloads, if one of these is in
 * the namespace of its server. Until that server exists, the webhook would refuse them.
 */
export function webhooksAfterWorkloads<T extends Placed>(all: readonly T[]): readonly T[] {
  const servers = all.filter(({ object }) => object.kind === 'Service' || templateOf(object));
  const namespaces = new Set(servers.map(({ namespace }) => namespace));
  const isEarly = ({ object }: T): boolean =>
    object.kind?.endsWith('WebhookConfiguration') === true &&
    listAt(object, 'webhooks').some((hook) =>
      namespaces.has(textAt(hook, 'clientConfig.service.namespace')),
    );
  const end = all.indexOf(servers.at(-1)!) + 1;
  const head = all.slice(0, end);
  return [...head.filter((o) => !isEarly(o)), ...head.filter(isEarly), ...all.slice(end)];
}
