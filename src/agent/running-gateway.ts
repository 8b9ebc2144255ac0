/**
 * The interface of a running gateway, for the command line. It doesn't depend on how a gateway is
 * built.
 */

/** A running gateway. */
export interface RunningGateway {
  readonly name: string;
  /** The address that the gateway listens on. It has the actual port, even if the option says 0. */
  readonly httpAddr: string;
  /** The same for its gRPC port, if it has one. */
  readonly rpcProxyAddr?: string | undefined;
  /** Finishes the requests under way and releases everything. Further calls do nothing more. */
  close(): Promise<void>;
}
