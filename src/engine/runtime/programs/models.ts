import { ADDON_MODELS } from './addons.ts';
import { agnhost } from './agnhost.ts';
import { agnhostGrpc } from './agnhostGrpc.ts';
import { agnhostGuestbook } from './agnhostGuestbook.ts';
import { agnhostNettest } from './agnhostNettest.ts';
import { agnhostHostname } from './agnhostHostname.ts';
import { agnhostNetexec } from './agnhostNetexec.ts';
import { agnhostPorter } from './agnhostPorter.ts';
import { agnhostWebhook } from './agnhostWebhook.ts';
import { agnhostWebserver } from './agnhostWebserver.ts';
import { argocdPassword } from './argocdPassword.ts';
import { memcached, mysqld, postgres } from './databases.ts';
import { echoBasic } from './echoBasic.ts';
import { fortioServer } from './fortioServer.ts';
import { guestbook } from './guestbook.ts';
import { helloWorld, interpreter, perl, python } from './interpreters.ts';
import { netcat } from './netcat.ts';
import { healthCheck, plainServer } from './plainServer.ts';
import { podinfo } from './podinfo.ts';
import type { Model } from './Program.ts';
import { redis } from './redis/redis.ts';
import { SAMPLE_MODELS } from './samples.ts';
import { setuidTester } from './setuidTester.ts';
import { standIn } from './standIn.ts';
import { httpd } from './web/httpd.ts';
import { nginx } from './web/nginx.ts';
import { registryServer } from './registryServer.ts';

/** Keys are names of programs, or the `model` of images; several are separated by spaces. */
const MODELS: Readonly<Record<string, Model>> = {
  'stand-in': standIn,
  server: plainServer,
  'nginx nginx-debug hello-frontend': nginx,
  'httpd httpd-foreground apache2-foreground apachectl': httpd,
  'redis-server': redis,
  postgres,
  'mysqld mariadbd': mysqld,
  memcached,
  registry: registryServer,
  'agnhost agnhost-2': agnhost,
  'agnhost-nettest': agnhostNettest,
  'agnhost-grpc': agnhostGrpc,
  'agnhost-hostname': agnhostHostname,
  'agnhost-netexec': agnhostNetexec,
  'agnhost-guestbook': agnhostGuestbook,
  'agnhost-porter': agnhostPorter,
  'agnhost-webhook': agnhostWebhook,
  'agnhost-webserver': agnhostWebserver,
  'echo-basic': echoBasic,
  fortio: fortioServer,
  'gb-frontend': guestbook,
  podinfo,
  nc: netcat,
  'argocd-password': argocdPassword,
  hello: helloWorld,
  nnp: setuidTester,
  perl,
  'python python3': python,
  'node php irb jshell pypy3 julia ghci iex erl clj groovysh': interpreter,
  'nodetool ready-probe.sh rabbitmqctl rabbitmq-diagnostics mongo mongosh healthcheck.sh podcli zookeeper-ready':
    healthCheck,
  ...SAMPLE_MODELS,
  ...ADDON_MODELS,
};

const BY_NAME = new Map(
  Object.entries(MODELS).flatMap(([names, model]) => names.split(' ').map((name) => [name, model])),
);

/** Returns the model of a program. */
export function modelNamed(name: string): Model | undefined {
  return BY_NAME.get(name);
}
