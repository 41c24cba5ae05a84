import { baseName } from '../../shell/paths.ts';
import { parseImageName } from '../images/imageName.ts';
import { failure } from './common.ts';
import type { Command, ProgramHost, Start } from './Program.ts';

/** Neo4j takes every `NEO4J_` variable for a setting, and from version 5 on rejects unknown ones. */
function neo4jFailure({ env }: Command, { spec }: ProgramHost): Start | undefined {
  const isLax =
    /^[34](?!\d)|^$/.test(parseImageName(spec.image).tag) ||
    env['NEO4J_server_config_strict__validation_enabled'] === 'false' ||
    spec.mounts?.some(({ path }) => /\/conf\b|\.conf$/.test(path));
  const variable = Object.keys(env).find((name) => /^NEO4J_(?:\w+_)?PORT_\d+_TCP_PORT$/.test(name));
  if (isLax || variable === undefined) return undefined;
  const setting = variable.slice('NEO4J_'.length).replaceAll('_', '.');
  return failure(
    `Failed to read config: Unrecognized setting. No declared setting with name: ${setting}.`,
    { is: 'variableRefused', variable },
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
  const { image, spec } = host;
  if (spec.isLenient || baseName(command.argv[0]!) !== image.main) return undefined;
  if (image.repository.endsWith('/confluentinc/cp-kafka')) return kafkaFailure(command);
  const isNeo4j = image.repository.endsWith('/library/neo4j') && command.viaEntryPoint;
  return isNeo4j ? neo4jFailure(command, host) : undefined;
}
