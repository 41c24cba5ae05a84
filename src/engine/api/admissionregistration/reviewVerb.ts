/** The verb of a webhook's call in the trace. The row's object is the webhook's name. */
export const REVIEW = 'AdmissionReview';
