import type { Container } from '../../api/core/pod/containerFields.ts';
import { argvOf } from '../argvOf.ts';
import { imageOf } from './imageOf.ts';

/**
 * The programs that answer AdmissionReviews, with the sub-command that they need. The certificate
 * that ingress-nginx's Job creates is a placeholder, so it cannot be verified.
 */
const WEBHOOK_PROGRAMS = [
  { main: 'agnhost', command: 'webhook', hasCertificate: true },
  { main: 'nginx-ingress-controller', command: undefined, hasCertificate: false },
];

/** Returns the program of a container, if that answers AdmissionReviews. */
export function webhookProgramOf({ image = '', command = [], args = [] }: Container) {
  const program = WEBHOOK_PROGRAMS.find(({ main }) => main === imageOf(image).main);
  if (!program?.command) return program;
  const words = argvOf({ image, command, args }).flatMap((word) => word.split(/\s+/));
  return words.includes(program.command) ? program : undefined;
}
