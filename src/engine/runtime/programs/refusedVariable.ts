import { baseName } from '../../shell/paths.ts';
import { parseImageName } from '../images/imageName.ts';
import { failure } from './common.ts';
import type { Command, ProgramHost, Start } from './Program.ts';

/** The variables that control the image of Neo4j, and those that name a file with a secret. */
const NO_NEO4J_SETTING =
  /^NEO4J_(?:ACCEPT_LICENSE_AGREEMENT|AUTH|AUTH_PATH|DEBUG|DEPRECATION_WARNING|EDITION|HOME|PLUGINS|SHA256|TARBALL|\w+_FILE)$/;

/**
 * Neo4j takes every other `NEO4J_` variable for a setting, and from version 5 on rejects unknown
 * ones. No setting is all capitals. Models: neo4j/docker-neo4j docker-entrypoint.sh
 */
function neo4jFailure({ env }: Command, { spec }: ProgramHost): Start | undefined {
  const isLax =
    /^[34](?!\d)|^$/.test(parseImageName(spec.image).tag) ||
    env['NEO4J_server_config_strict__validation_enabled'] === 'false' ||
    spec.mounts?.some(({ path }) => /\/conf\b|\.conf$/.test(path));
  const unknown = Object.keys(env).filter(
    (name) => /^NEO4J_[A-Z][A-Z\d_]*$/.test(name) && env[name] && !NO_NEO4J_SETTING.test(name),
  );
  // Of the variables that a Service adds, the real log names this one.
  const variable = unknown.find((name) => name.endsWith('_TCP_PORT')) ?? unknown[0];
  if (isLax || variable === undefined) return undefined;
  const setting = variable.slice('NEO4J_'.length).replaceAll('_', '.');
  const isLogin = /^(?:USER|USERNAME|PASSWORD)$/.test(setting);
  return failure(
    `Failed to read config: Unrecognized setting. No declared setting with name: ${setting}.`,
    { is: 'variableRefused', variable, ...(isLogin && { instead: 'NEO4J_AUTH' }) },
  );
}

/** Models: confluentinc/kafka-images kafka/include/etc/confluent/docker/configure */
function kafkaFailure({ env }: Command): Start | undefined {
  const setting = ['advertised.port', 'advertised.host', 'host', 'port']
    .map((name) => ({ name, variable: `KAFKA_${name.toUpperCase().replace('.', '_')}` }))
    .find(({ variable }) => env[variable]);
  return (
    setting &&
    failure(`${setting.name} is deprecated. Please use KAFKA_ADVERTISED_LISTENERS instead.`, {
      is: 'variableRefused',
      variable: setting.variable,
    })
  );
}

/** Returns the failure of a server whose start script refuses a variable, which a Service of its name also sets. */
export function refusedVariable(command: Command, host: ProgramHost): Start | undefined {
  const { image } = host;
  if (baseName(command.argv[0]!) !== image.main) return undefined;
  if (image.repository.endsWith('/confluentinc/cp-kafka')) return kafkaFailure(command);
  const isNeo4j = image.repository.endsWith('/library/neo4j') && command.viaEntryPoint;
  return isNeo4j ? neo4jFailure(command, host) : undefined;
}
