import { changingCommand } from './changing.ts';
import type { Command, CommandGroup } from '../cli/Command.ts';
import { ANNOTATE } from '../../../engine/kubectl/verbs/annotate.ts';
import { APPLY } from './apply.ts';
import { CAN_I, WHO_AM_I } from './auth.ts';
import { AUTOSCALE } from './autoscale.ts';
import { CREATE } from './create/create.ts';
import { CLUSTER_INFO, VERSION } from './cluster.ts';
import { DELETE } from './delete.ts';
import { DESCRIBE } from './describe.ts';
import { DIFF } from './diff.ts';
import { CORDON, UNCORDON } from './drain/cordon.ts';
import { DRAIN } from './drain/drain.ts';
import { API_RESOURCES, API_VERSIONS } from './discovery.ts';
import { EVENTS } from './events.ts';
import { EXPLAIN } from './explain.ts';
import { EXPOSE } from './expose.ts';
import { GET } from './get.ts';
import { ATTACH, EXEC } from './container/exec.ts';
import { EDIT } from './edit.ts';
import { CP } from './container/cp.ts';
import { DEBUG } from './container/debug.ts';
import { PORT_FORWARD, PROXY } from './portForward.ts';
import { LABEL } from '../../../engine/kubectl/verbs/label.ts';
import { VIEW_LAST_APPLIED } from './viewLastApplied.ts';
import { LOGS } from './logs.ts';
import { notModelled } from './notModelled.ts';
import { PATCH } from '../../../engine/kubectl/verbs/patch.ts';
import { REPLACE } from './replace.ts';
import { ROLLOUT_HISTORY } from './rollout/history.ts';
import { ROLLOUT_STATUS } from './rollout/status.ts';
import { ROLLOUT_PAUSE, ROLLOUT_RESTART, ROLLOUT_RESUME } from './rollout/steer.ts';
import { ROLLOUT_UNDO } from './rollout/undo.ts';
import { RUN } from './run.ts';
import { SCALE } from './scale.ts';
import { SET_ENV } from './set/env.ts';
import { SET_IMAGE } from './set/image.ts';
import { SET_RESOURCES, SET_SELECTOR, SET_SERVICE_ACCOUNT } from './set/others.ts';
import { TAINT } from './taint.ts';
import { TOP_NODE, TOP_POD } from './top.ts';
import { WAIT } from './wait.ts';
import { CERTIFICATE_VERBS } from './certificate.ts';
import { CONFIG_VERBS } from './config.ts';
import { KUSTOMIZE } from './kustomize.ts';
import { COMPLETION, OPTIONS } from './local.ts';
import { PLUGIN_LIST } from './pluginList.ts';
import { SET_SUBJECT } from './set/subject.ts';
import { CLUSTER_DUMP } from './dump.ts';
import { RECONCILE } from './reconcile.ts';

const ROLLOUT: CommandGroup = {
  verbs: {
    history: ROLLOUT_HISTORY,
    pause: ROLLOUT_PAUSE,
    restart: ROLLOUT_RESTART,
    resume: ROLLOUT_RESUME,
    status: ROLLOUT_STATUS,
    undo: ROLLOUT_UNDO,
  },
};

const SET: CommandGroup = {
  verbs: {
    env: SET_ENV,
    image: SET_IMAGE,
    resources: SET_RESOURCES,
    selector: SET_SELECTOR,
    serviceaccount: SET_SERVICE_ACCOUNT,
    sa: SET_SERVICE_ACCOUNT,
    subject: SET_SUBJECT,
  },
};

/** Every verb of kubectl. */
export const VERBS: Readonly<Record<string, Command | CommandGroup>> = {
  annotate: changingCommand(ANNOTATE),
  'api-resources': API_RESOURCES,
  'api-versions': API_VERSIONS,
  apply: {
    own: APPLY,
    verbs: {
      'view-last-applied': VIEW_LAST_APPLIED,
      'edit-last-applied': notModelled('apply edit-last-applied'),
      'set-last-applied': notModelled('apply set-last-applied'),
    },
  },
  attach: ATTACH,
  auth: { verbs: { 'can-i': CAN_I, reconcile: RECONCILE, whoami: WHO_AM_I } },
  autoscale: AUTOSCALE,
  certificate: { verbs: CERTIFICATE_VERBS },
  'cluster-info': { own: CLUSTER_INFO, verbs: { dump: CLUSTER_DUMP } },
  completion: COMPLETION,
  config: { verbs: CONFIG_VERBS },
  convert: notModelled('convert, a plugin'),
  cordon: CORDON,
  cp: CP,
  create: CREATE,
  debug: DEBUG,
  delete: DELETE,
  describe: DESCRIBE,
  diff: DIFF,
  drain: DRAIN,
  edit: EDIT,
  events: EVENTS,
  exec: EXEC,
  explain: EXPLAIN,
  expose: EXPOSE,
  get: GET,
  kuberc: notModelled('kuberc'),
  kustomize: KUSTOMIZE,
  label: changingCommand(LABEL),
  logs: LOGS,
  options: OPTIONS,
  patch: changingCommand(PATCH),
  plugin: { verbs: { list: PLUGIN_LIST } },
  'port-forward': PORT_FORWARD,
  proxy: PROXY,
  replace: REPLACE,
  rollout: ROLLOUT,
  run: RUN,
  scale: SCALE,
  set: SET,
  taint: TAINT,
  top: {
    verbs: {
      node: TOP_NODE,
      nodes: TOP_NODE,
      no: TOP_NODE,
      pod: TOP_POD,
      pods: TOP_POD,
      po: TOP_POD,
    },
  },
  uncordon: UNCORDON,
  version: VERSION,
  wait: WAIT,
};
