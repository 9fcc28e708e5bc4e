/// On a peon: permits the leader's repair once this monitor has reached enough members to succeed it.
final class Succession: MemberComponent {
    unowned let member: QuorumMember
    /// The leader's latest request, and the members that have answered a ping since.
    private var check: (requestSent: Duration, reached: Set<Int>)?

    init(member: QuorumMember) { self.member = member }

    func begin(requestSent: Duration) {
        guard !monmap.ranksThatMayNotLead.contains(member.rank) else { return }
        check = (requestSent, [member.rank])
        member.broadcast(.ping)
    }

    func cancel() { check = nil }

    func handlePong(from rank: Int) {
        check?.reached.insert(rank)
        guard let current = check else { return }
        guard member.canSpare(member.leader, of: current.reached) else { return }
        check = nil
        member.send(.permit(requestSent: current.requestSent), to: member.leader)
    }
}
