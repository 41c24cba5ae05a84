import type { Container } from '../../api/core/pod/containerFields.ts';
import { argvOf } from '../argvOf.ts';
import { imageOf } from './imageOf.ts';

/**
 * The catalog's programs that answer AdmissionReviews, with the sub-command that they need. The certificate
 * that ingress-nginx's Job creates is a placeholder, so it cannot be verified.
 */
const WEBHOOK_PROGRAMS = [
  { name: 'agnhost', command: 'webhook', isSimulated: true, hasCertificate: true },
  { name: 'nginx-ingress-controller', isSimulated: true, hasCertificate: false },
  { name: 'cert-manager-webhook', isSimulated: false, hasCertificate: false },
];

/** Returns the program of a container, if that answers AdmissionReviews. */
export function webhookProgramOf({ image = '', command = [], args = [] }: Container) {
  const { model, main } = imageOf(image);
  const program = WEBHOOK_PROGRAMS.find(({ name }) => name === main || name === model);
  if (!program?.command) return program;
  const words = argvOf({ image, command, args }).flatMap((word) => word.split(/\s+/));
  return words.includes(program.command) ? program : undefined;
}
