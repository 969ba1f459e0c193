# Sluice for systems other than Debian. See docs/how-to/operate/install.md#in-a-container.
ARG BASE=debian:13

# The context is a folder with Sluice's package for that Debian release.
FROM $BASE
COPY sluice*.deb /tmp/
RUN export DEBIAN_FRONTEND=noninteractive && apt-get update && apt-get upgrade -y \
 && apt-get install -y --no-install-recommends /tmp/*.deb age \
 && apt-get clean && rm -rf /tmp/*.deb /var/lib/apt/lists/* \
 && install -d -o sluice -g sluice -m 0700 /var/lib/sluice
USER sluice
ENV SLUICE_ADMIN_KEY_FILE=/var/lib/sluice/admin.key
VOLUME /var/lib/sluice
EXPOSE 8080
ENTRYPOINT ["sluiced", "--data", "/var/lib/sluice"]
CMD ["--listen", "0.0.0.0:8080"]
