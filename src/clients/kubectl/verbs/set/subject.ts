import { equalJson } from '../../../../engine/go/json/jsonValue.ts';
import type { Command } from '../../cli/Command.ts';
import { KubectlError } from '../../../../engine/kubectl/errors.ts';
import { listAt } from '../../print/read.ts';
import { subjectsOf } from '../create/others.ts';
import { changeAll, SET_FLAGS } from './image.ts';

/** `kubectl set subject`. Models: kubectl pkg/cmd/set/set_subject.go */
export const SET_SUBJECT: Command = {
  flags: {
    ...SET_FLAGS,
    user: { type: 'array' },
    group: { type: 'array' },
    serviceaccount: { type: 'array' },
  },
  async run(c) {
    const added = subjectsOf(c);
    if (added.length === 0)
      throw new KubectlError(
        'you must specify at least one value of user, group or serviceaccount',
      );
    await changeAll(c, c.args, 'subjects updated', {
      change(o) {
        if (!o.kind?.endsWith('RoleBinding'))
          throw new KubectlError(
            'setting subjects is only supported for RoleBinding/ClusterRoleBinding',
          );
        const old = listAt(o, 'subjects');
        return {
          ...o,
          subjects: [...old, ...added.filter((s) => !old.some((x) => equalJson(x, s)))],
        };
      },
    });
  },
};
