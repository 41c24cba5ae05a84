import { NGINX_CONTROLLER } from '../../../engine/api/networking/ingress/nginxAnnotations.ts';
import type { Ingress, IngressBackend } from '../../../engine/api/networking/ingress/fields.ts';
import type { IngressClass } from '../../../engine/api/networking/ingressclass/fields.ts';
import type { FieldPath } from '../../../protocol/problems.ts';
import type { CertificateUse } from './certificates.ts';
import { Subject } from './Subject.ts';
import type { WorkloadObject } from './WorkloadSubject.ts';
import { WorkloadSubject, workloadSubjects } from './WorkloadSubject.ts';
import type { Container } from '../../../engine/api/core/pod/containerFields.ts';

const CLASS_ANNOTATION = 'kubernetes.io/ingress.class';

/** The annotations that name a certificate which AWS or Google Cloud keeps. */
const CLOUD_CERTIFICATE = /\/(?:certificate-arn|managed-certificates|pre-shared-cert)$/;

/** A Service that an Ingress names, and the field that names it. */
interface Backend extends NonNullable<IngressBackend['service']> {
  readonly key: string;
  readonly field: FieldPath;
}

/** The words in the name of a controller that do not tell its product. */
const GENERAL = /^(?:io|com|org|net|dev|k8s|kubernetes|github|ingress|controller|)$/;

/** Returns whether a container looks like a controller such as `traefik.io/ingress-controller`. */
function mayImplement({ image = '', args = [] }: Container, controller: string): boolean {
  if (args.some((arg) => arg.endsWith(`=${controller}`))) return true;
  if (image.includes('ingress-nginx/')) return false;
  const path = image.replace(/^[^/]*[.:][^/]*\//, '').replace(/[:@].*/, '');
  // The image nginx is only a web server.
  const words = /ingress|controller|operator/.test(path)
    ? path.split(/\W/)
    : path.split('/').filter((word) => word !== 'nginx');
  return controller.split(/\W/).some((word) => !GENERAL.test(word) && words.includes(word));
}

/** An Ingress with its class and its backends. */
export class IngressSubject extends Subject<Ingress> {
  readonly className =
    this.object.spec?.ingressClassName ?? this.object.metadata?.annotations?.[CLASS_ANNOTATION];
  readonly classField: FieldPath =
    this.className === this.object.spec?.ingressClassName
      ? ['spec', 'ingressClassName']
      : ['metadata', 'annotations', CLASS_ANNOTATION];

  get backends(): readonly Backend[] {
    const { rules = [], defaultBackend } = this.object.spec ?? {};
    const at = (backend: IngressBackend | undefined, ...field: FieldPath): readonly Backend[] => {
      const { service } = backend ?? {};
      const key = this.keyOf('Service', service?.name);
      return service ? [{ ...service, key, field: ['spec', ...field, 'service'] }] : [];
    };
    const routed = rules.flatMap(({ http }, i) =>
      (http?.paths ?? []).flatMap((p, j) =>
        at(p.backend, 'rules', i, 'http', 'paths', j, 'backend'),
      ),
    );
    return [...routed, ...at(defaultBackend, 'defaultBackend')];
  }

  /** Only ingress-nginx is known to need them. */
  get certificates(): readonly CertificateUse[] {
    const { tls = [] } = this.object.spec ?? {};
    if (tls.length === 0 || this.#hasCloudCertificate()) return [];
    const hasAddress = this.evidence.isReal && this.object.status?.loadBalancer?.ingress?.length;
    if (!hasAddress && this.controllers.length === 0) return [];
    return tls.flatMap(({ hosts = [], secretName }, i) => {
      const field = ['spec', 'tls', i, 'secretName'];
      return secretName
        ? { hosts, secrets: [{ key: this.keyOf('Secret', secretName), field }] }
        : [];
    });
  }

  /** The workloads of ingress-nginx, running or not. */
  get controllers(): readonly WorkloadSubject[] {
    const found = this.evidence.tagged<WorkloadObject>('ingress controllers');
    return found.map((o) => new WorkloadSubject(this.evidence, o));
  }

  /** The names of the classes that have a controller. All of a real cluster are assumed to, because its images may have any name. */
  servedClasses(): readonly string[] {
    const { evidence } = this;
    return evidence
      .list<IngressClass>('IngressClass')
      .filter(({ spec }) => evidence.isReal || this.#isInstalled(spec?.controller ?? ''))
      .map(({ metadata }) => metadata?.name ?? '');
  }

  override next(): readonly string[] {
    return this.backends.map((backend) => backend.key);
  }

  /** AWS's controller never reads a Secret, and GKE's needs none beside a certificate of its own. */
  #hasCloudCertificate(): boolean {
    const { className, evidence, object } = this;
    const keys = Object.keys(object.metadata?.annotations ?? {});
    if (className === undefined || className.startsWith('gce'))
      return keys.some((key) => CLOUD_CERTIFICATE.test(key));
    const { controller = className } =
      (!evidence.hides('IngressClass') &&
        evidence.get<IngressClass>(`IngressClass/${className}`)?.spec) ||
      {};
    return /(?:^|\/)alb$/.test(controller);
  }

  #isInstalled(controller: string): boolean {
    if (controller === NGINX_CONTROLLER) return this.controllers.length > 0;
    return this.evidence
      .list('Namespace')
      .flatMap(({ metadata }) => workloadSubjects(this.evidence, metadata?.name ?? ''))
      .some((w) => w.containers.some(({ container }) => mayImplement(container, controller)));
  }
}
