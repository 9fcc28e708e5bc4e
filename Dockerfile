# A monitor, and the tools for its store:
#   docker build --tag swift-ceph-mon .
#   docker run --detach --name mon --volume mon:/var/lib/ceph swift-ceph-mon
#   docker exec mon monctl -c /var/lib/ceph/ceph.conf status
#   docker run --rm --volume /var/lib/ceph/mon/ceph-a:/store:ro swift-ceph-mon monstore-tool summary /store
# deploy/container/entrypoint tells what the environment says; compose.yaml has three monitors.
# tools/prove-image builds it and runs compose.yaml, also where there is no Docker.

FROM swift:6.3-bookworm AS build
WORKDIR /src
# A layer of its own: packages change less often than sources.
COPY tools/setup tools/setup
RUN tools/setup && apt-get install --yes --no-install-recommends help2man
COPY . .
RUN tools/release --untested
RUN tools/package

# The programs and their licenses alone: docker build --target programs --output FOLDER .
FROM scratch AS programs
COPY --from=build /src/.build-release/files/ /

FROM debian:bookworm-slim
# The packages' user has the number that Debian keeps for Ceph, so it may read what a monitor installed from Debian
# owns. For another owner's store: docker run --user "$(stat --format %u:%g STORE)".
RUN --mount=type=bind,from=build,source=/src/.build-release/packages,target=/packages \
    apt-get update \
    && apt-get install --yes --no-install-recommends /packages/*.deb \
    && rm -rf /var/lib/apt/lists/*
# The slim image makes dpkg skip most of /usr/share/doc, where the packages have these files.
COPY --from=build /src/LICENSE /src/NOTICE /src/.build-release/files/THIRD-PARTY-LICENSES /usr/share/licenses/swift-ceph-mon/
COPY deploy/container/entrypoint deploy/container/healthcheck /usr/bin/
USER ceph
VOLUME /var/lib/ceph
EXPOSE 3300 6789 9283
HEALTHCHECK CMD ["healthcheck"]
ENTRYPOINT ["entrypoint"]
