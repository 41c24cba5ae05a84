import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import type { IncomingMessage } from 'node:http';
import { request as post } from 'node:https';
import type { MutatingWebhook } from '../../../../engine/api/admissionregistration/webhookFields.ts';
import type { ApiCall } from '../../../../engine/api/Request.ts';
import { BODY_BYTES_MAX } from '../../../../engine/apiserver/body/readBody.ts';
import { parseAnswer } from '../../../../engine/apiserver/webhooks/parseAnswer.ts';
import { reviewText } from '../../../../engine/apiserver/webhooks/review.ts';
import type {
  WebhookAnswer,
  WebhookCall,
} from '../../../../engine/apiserver/webhooks/WebhookCall.ts';
import { failedCall, withAnswer } from '../../../../engine/apiserver/webhooks/WebhookCall.ts';
import type { LiveCluster } from '../cluster/LiveCluster.ts';

async function exchange(
  hook: MutatingWebhook,
  review: string,
  signal: AbortSignal,
): Promise<string> {
  const { url = '', caBundle } = hook.clientConfig ?? {};
  const headers = { 'Content-Type': 'application/json', Accept: 'application/json' };
  const trust = caBundle ? { ca: Buffer.from(caBundle, 'base64') } : {};
  const request = post(`${url}?timeout=${hook.timeoutSeconds}s`, {
    method: 'POST',
    headers,
    signal,
    agent: false,
    ...trust,
  });
  // A later error also ends the response's stream.
  request.on('error', () => undefined).end(review);
  const [response] = (await once(request, 'response')) as [IncomingMessage];
  let text = '';
  for await (const chunk of response.setEncoding('utf8')) {
    text += chunk as string;
    if (text.length > BODY_BYTES_MAX) throw new Error('the response is too large');
  }
  if (response.statusCode !== 200)
    throw new Error(`the server answered with status ${response.statusCode}`);
  return text;
}

/** Posts a review to a webhook's URL. Redirects are not followed. */
async function answerOf(asked: WebhookCall): Promise<WebhookAnswer> {
  const { hook } = asked;
  const uid = randomUUID();
  const signal = AbortSignal.timeout((hook.timeoutSeconds ?? 10) * 1000);
  try {
    return parseAnswer(await exchange(hook, reviewText(asked, uid), signal), asked, uid);
  } catch (error) {
    const why = signal.aborted ? 'context deadline exceeded' : (error as Error).message;
    return failedCall(`Post "${hook.clientConfig?.url}": ${why}`);
  }
}

/** Asks a webhook on loopback, and records its answer as the command that resumes a request. */
export function callWebhook(
  live: LiveCluster,
  server: number,
  call: ApiCall,
  asked: WebhookCall,
): void {
  const { root } = live.run.cluster.sim;
  void answerOf(asked).then((answer) =>
    live.command({ do: 'resume', server, call: withAnswer(call, asked, answer), root }),
  );
}
