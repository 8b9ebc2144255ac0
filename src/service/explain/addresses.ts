/**
 * Finds doubtful addresses of members: those that can't be looked up, that two members share, that
 * only work on the member's own host, or that differ from the configuration.
 *
 * This module only looks at the addresses themselves and at the results of DNS look-ups. It doesn't
 * connect to anyone.
 */
import type { Member } from "../../raft/index.ts";
import type { Finding } from "./types.ts";

/** A member's address: the one in the configuration, and the one that nodes dial. */
export interface MemberAddress {
  readonly listed: Member;
  readonly current: Member;
  /** undefined if the address wasn't looked up. */
  readonly isResolved: boolean | undefined;
}

/**
 * Names and addresses by which a host reaches only itself. Other hosts can't reach a node there.
 */
const ownHostPattern = /^(?:localhost|127\.\d+\.\d+\.\d+|0\.0\.0\.0|\[::1?\])$/;

/** Findings about the addresses of members. */
export function explainAddresses(
  addresses: readonly MemberAddress[],
  selfId: string,
): readonly Finding[] {
  return addresses.flatMap((address) => [
    ...unresolved(address, selfId),
    ...shared(address, addresses),
    ...unreachableElsewhere(address, addresses),
    ...moved(address, selfId),
  ]);
}

function unresolved({ current, isResolved }: MemberAddress, selfId: string): Finding[] {
  const { id, name, rpcAddr } = current;
  if (isResolved !== false || id === selfId) return [];
  return [
    {
      code: "address-unresolved",
      severity: "warning",
      member: { id, name },
      detail: `The address of ${name}, ${rpcAddr}, can't be looked up from here.`,
      action: "Check the name in the DNS or in /etc/hosts, or the member's --advertise-rpc-addr.",
    },
  ];
}

function shared({ current }: MemberAddress, all: readonly MemberAddress[]): Finding[] {
  const { id, name, rpcAddr } = current;
  const other = all.find((one) => one.current.rpcAddr === rpcAddr && one.current.id !== id);
  // One finding for each pair of members is enough.
  if (other === undefined || other.current.id < id) return [];
  const both =
    other.current.name === name
      ? `${name} (${id}) and ${name} (${other.current.id})`
      : `${name} and ${other.current.name}`;
  return [
    {
      code: "address-doubtful",
      severity: "warning",
      member: { id, name },
      detail: `${both} both have the address ${rpcAddr}, but only one node can be there.`,
      action:
        "Remove the member that is gone, by its id. A new node at its address counts as a " +
        "different member.",
    },
  ];
}

function unreachableElsewhere(
  { current }: MemberAddress,
  all: readonly MemberAddress[],
): Finding[] {
  const { id, name, rpcAddr } = current;
  const isOwn = ({ rpcAddr: address }: { readonly rpcAddr: string }): boolean =>
    ownHostPattern.test(hostOf(address));
  if (!isOwn(current) || all.every((one) => isOwn(one.current))) return [];
  return [
    {
      code: "address-doubtful",
      severity: "error",
      member: { id, name },
      detail:
        `${name} advertises ${rpcAddr}, which only works on its own host, ` +
        "but other members are on other hosts.",
      action:
        `Start ${name} with an --advertise-rpc-addr and --advertise-http-addr that others ` +
        "can reach.",
    },
  ];
}

function moved({ listed, current }: MemberAddress, selfId: string): Finding[] {
  const { id, name } = current;
  if (listed.rpcAddr === current.rpcAddr || id === selfId) return [];
  return [
    {
      code: "address-doubtful",
      severity: "info",
      member: { id, name },
      detail:
        `The configuration has ${name} at ${listed.rpcAddr}, but it has since announced ` +
        `${current.rpcAddr}. Nodes connect to the new address.`,
      action: "Nothing to do: while there is a leader, it corrects the configuration.",
    },
  ];
}

function hostOf(address: string): string {
  return address.slice(0, Math.max(0, address.lastIndexOf(":")));
}
