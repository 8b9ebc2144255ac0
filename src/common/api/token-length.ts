/**
 * The longest token that clients send and servers accept. Entra's tokens list up to 200 groups, and
 * then have about 12 000 characters. The limits of HTTP's headers and of Kafka's first requests
 * leave space for it.
 */
export const tokenLengthMax = 16 * 1024;
