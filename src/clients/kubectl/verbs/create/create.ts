import { generator } from './generator.ts';
import { createOne } from '../../../../engine/kubectl/verbs/fromManifest.ts';
import type { Command, CommandGroup, Invocation } from '../../cli/Command.ts';
import {
  FILE_FLAGS,
  PRINT_FLAGS,
  RECORDING_FLAGS,
} from '../../../../engine/kubectl/cli/flagTables.ts';
import { ExitError, KubectlError, oneOrMany } from '../../../../engine/kubectl/errors.ts';
import type { Info } from '../../../../engine/kubectl/manifest/readObjects.ts';
import { readFiles } from '../../resources/readFiles.ts';
import { namesFiles } from '../../../../engine/kubectl/manifest/manifestFiles.ts';
import {
  CREATE_CONFIG_MAP,
  CREATE_SECRET_DOCKER,
  CREATE_SECRET_GENERIC,
  CREATE_SECRET_TLS,
} from '../../../../engine/kubectl/verbs/dataGenerators.ts';
import {
  CREATE_CLUSTER_ROLE,
  CREATE_CLUSTER_ROLE_BINDING,
  CREATE_PDB,
  CREATE_PRIORITY_CLASS,
  CREATE_QUOTA,
  CREATE_ROLE,
  CREATE_ROLE_BINDING,
  CREATE_SERVICE_ACCOUNT,
} from './others.ts';
import { CREATE_NAMESPACE } from '../../../../engine/kubectl/verbs/objectGenerators.ts';
import { CREATE_INGRESS, CREATE_SERVICE } from './services.ts';
import { CREATE_TOKEN } from './token.ts';
import { CREATE_CRON_JOB, CREATE_JOB } from './workloads.ts';
import { CREATE_DEPLOYMENT } from '../../../../engine/kubectl/verbs/objectGenerators.ts';
import { sendRaw } from '../raw.ts';
import { manifestObjects } from '../../manifest/manifestObjects.ts';
import { editObjects } from '../edit.ts';

/** `kubectl create -f`. Models: kubectl pkg/cmd/create/create.go */
const CREATE_FILES: Command = {
  flags: {
    ...FILE_FLAGS,
    ...PRINT_FLAGS,
    ...RECORDING_FLAGS,
    edit: { type: 'bool' },
    raw: { type: 'string' },
    selector: { type: 'string', short: 'l' },
  },
  run: async (c) => {
    if (!namesFiles(c)) {
      if (c.args.length === 0) throw new KubectlError('must specify one of -f and -k');
    }
    if (c.args.length > 0) {
      throw new ExitError(
        1,
        `error: Unexpected args: [${c.args.join(' ')}]\nSee 'kubectl create -h' for help and examples\n`,
      );
    }
    if (c.flags.has('raw')) return sendRaw(c, 'POST');
    const { infos, unusable } = readFiles(c);
    const errors: Error[] = unusable.map((u) => u.error);
    for (const info of infos) {
      try {
        await (c.flags.bool('edit') ? createEdited(c, info) : c.client.perform(createOne(c, info)));
      } catch (e) {
        c.env.signal.throwIfAborted();
        errors.push(e as Error);
      }
    }
    if (infos.length === 0 && errors.length === 0) {
      throw new KubectlError('no objects passed to create');
    }
    const error = oneOrMany(errors);
    if (error) throw error;
  },
};

/** As in kubectl, a text that was not changed creates nothing. */
function createEdited(c: Invocation, { kind, object }: Info): Promise<void> {
  return editObjects({
    c,
    found: [{ kind, object }],
    async create(text, path) {
      const rule = { namespace: c.namespace, enforce: c.enforceNamespace };
      const { infos, unusable } = manifestObjects(text, path, rule);
      if (unusable[0]) throw unusable[0].error;
      for (const info of infos) await c.client.perform(createOne(c, info));
    },
  });
}

/** `kubectl create` and its generators. */
export const CREATE: CommandGroup = {
  own: CREATE_FILES,
  verbs: {
    clusterrole: CREATE_CLUSTER_ROLE,
    clusterrolebinding: CREATE_CLUSTER_ROLE_BINDING,
    cm: generator(CREATE_CONFIG_MAP),
    configmap: generator(CREATE_CONFIG_MAP),
    cronjob: CREATE_CRON_JOB,
    cj: CREATE_CRON_JOB,
    deployment: generator(CREATE_DEPLOYMENT),
    deploy: generator(CREATE_DEPLOYMENT),
    ingress: CREATE_INGRESS,
    ing: CREATE_INGRESS,
    job: CREATE_JOB,
    namespace: generator(CREATE_NAMESPACE),
    ns: generator(CREATE_NAMESPACE),
    pdb: CREATE_PDB,
    poddisruptionbudget: CREATE_PDB,
    pc: CREATE_PRIORITY_CLASS,
    priorityclass: CREATE_PRIORITY_CLASS,
    quota: CREATE_QUOTA,
    resourcequota: CREATE_QUOTA,
    role: CREATE_ROLE,
    rolebinding: CREATE_ROLE_BINDING,
    sa: CREATE_SERVICE_ACCOUNT,
    serviceaccount: CREATE_SERVICE_ACCOUNT,
    secret: {
      verbs: {
        'docker-registry': generator(CREATE_SECRET_DOCKER),
        generic: generator(CREATE_SECRET_GENERIC),
        tls: generator(CREATE_SECRET_TLS),
      },
    },
    service: { verbs: CREATE_SERVICE },
    svc: { verbs: CREATE_SERVICE },
    token: CREATE_TOKEN,
  },
};
