import { parseNatively } from '../../go/json/parseGoJson.ts';
import { decode } from '../../api/fields/decode.ts';
import type { Ingress } from '../../api/networking/ingress/fields.ts';
import { INGRESS_FIELDS } from '../../api/networking/ingress/fields.ts';
import { nginxError } from '../../api/networking/ingress/nginxChecks.ts';
import type { HttpResponse } from '../../network/sockets/PodServers.ts';

/** The Ingresses of a controller's classes. */
interface Controller {
  own(): readonly Ingress[];
  serves(ingress: Ingress): boolean;
}

/** The body of a request, which any client may have sent. */
interface Review {
  readonly apiVersion?: unknown;
  readonly request?: { readonly uid?: unknown; readonly object?: unknown } | null;
}

/** Answers an AdmissionReview of an Ingress. Models: ingress-nginx internal/admission/controller */
export function answerReview(text: string, controller: Controller): HttpResponse {
  const { apiVersion, request } = (parseNatively(text) ?? {}) as Review;
  if (!request) return { status: 400, server: '', body: '' };
  const ingress = (decode(INGRESS_FIELDS, request.object ?? {}).value ?? {}) as Ingress;
  const message = controller.serves(ingress) ? nginxError(ingress, controller.own()) : undefined;
  const status = message && { status: 'Failure', message, reason: 'BadRequest', code: 400 };
  const response = { uid: request.uid, allowed: !status, status };
  const body = JSON.stringify({ kind: 'AdmissionReview', apiVersion, response });
  return { status: 200, server: '', body };
}
