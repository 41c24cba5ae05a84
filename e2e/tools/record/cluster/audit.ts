import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { KubeObject } from '../../../../src/engine/api/meta/ObjectMeta.ts';
import type { Asked } from '../../../../src/tooling/testing/golden/TracesTimeline.ts';
import { accountOf } from '../../../../src/tooling/testing/golden/TracesTimeline.ts';

const POLICY = {
  apiVersion: 'audit.k8s.io/v1',
  kind: 'Policy',
  omitStages: ['RequestReceived'],
  omitManagedFields: true,
  rules: [
    {
      level: 'None',
      resources: [{ resources: ['events', 'serviceaccounts/token'] }, { group: 'events.k8s.io' }],
    },
    {
      level: 'RequestResponse',
      verbs: ['create', 'update', 'patch', 'delete', 'deletecollection'],
    },
  ],
};

interface AuditEvent {
  readonly verb: string;
  readonly requestURI: string;
  readonly requestObject?: unknown;
  readonly user: { readonly username: string };
  readonly objectRef?: Readonly<Record<string, string>>;
  readonly responseStatus: { readonly code: number };
  readonly responseObject?: KubeObject;
  readonly requestReceivedTimestamp: string;
  readonly stageTimestamp: string;
}

/** A request that changed something, or may have. Times are milliseconds since the epoch. */
export interface AuditedWrite extends Asked {
  readonly resource: string;
  readonly namespace: string;
  /** Empty for a collection. */
  readonly name: string;
  /** That of the object in the response. */
  readonly resourceVersion: string | undefined;
  readonly began: number;
  readonly ended: number;
}

/** Returns the flags with which an API server logs its writes in a folder. */
export function auditFlags(folder: string): Record<string, string> {
  const policy = join(folder, 'audit-policy.json');
  writeFileSync(policy, JSON.stringify(POLICY));
  return {
    'audit-policy-file': policy,
    'audit-log-path': join(folder, 'audit.log'),
    'audit-log-maxsize': '10000',
  };
}

function actorOf(username: string): string {
  if (username === 'admin') return 'kubectl';
  return accountOf(username) ?? username.replace('system:node:', 'kubelet ').replace('system:', '');
}

function writeOf(e: AuditEvent): AuditedWrite {
  const { resource = '', subresource, namespace = '', name } = e.objectRef ?? {};
  const metadata = e.responseObject?.metadata;
  return {
    actor: actorOf(e.user.username),
    did: subresource ? `${e.verb} ${subresource}` : e.verb,
    resource,
    namespace: resource === 'namespaces' ? '' : namespace,
    name: name ?? metadata?.name ?? '',
    resourceVersion: metadata?.resourceVersion,
    began: Date.parse(e.requestReceivedTimestamp),
    ended: Date.parse(e.stageTimestamp),
  };
}

/** Returns the entries of a folder's log, in the order in which their requests ended. */
export function auditEvents(folder: string): readonly AuditEvent[] {
  const lines = readFileSync(join(folder, 'audit.log'), 'utf8').split('\n').slice(0, -1);
  return lines.map((line) => JSON.parse(line) as AuditEvent);
}

/** Returns the successful writes among them. */
export function readAudit(folder: string): readonly AuditedWrite[] {
  return auditEvents(folder)
    .filter((e) => e.responseStatus.code < 300)
    .map(writeOf);
}
