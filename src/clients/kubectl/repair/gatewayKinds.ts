import { customKind } from '../../../engine/api/apiextensions/customKind.ts';
import type { Definition } from '../../../engine/api/apiextensions/customresourcedefinition/fields.ts';
import type { Kind } from '../../../engine/api/Kind.ts';
import { gatewayDefinitions } from '../../../course/scenarios/gateway/definitions.ts';

let kinds: readonly Kind[] | undefined;

/** Returns the kinds that the add-on gateway defines, so that they are checked before it is enabled. */
export function gatewayKinds(): readonly Kind[] {
  return (kinds ??= gatewayDefinitions()
    .split('\n')
    .flatMap((line) => {
      const definition = JSON.parse(line) as Definition;
      return definition.spec!.versions!.flatMap(({ name }) => customKind(definition, name!) ?? []);
    }));
}
