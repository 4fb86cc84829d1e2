# In the folder of an unpacked release:
#   docker build -t dsqlsim .
#   docker run --rm -v "$PWD:/data" --user "$(id -u)" dsqlsim run region-loss --html report.html
FROM eclipse-temurin:21-jre
COPY dsqlsim dsqlsim.jar THIRD-PARTY.txt /opt/dsqlsim/
COPY licenses /opt/dsqlsim/licenses
# Create the class archive, which shortens start-up.
RUN ln -s /opt/dsqlsim/dsqlsim /usr/local/bin/dsqlsim && DSQLSIM_PREPARE=1 dsqlsim --version
WORKDIR /data
ENTRYPOINT ["dsqlsim"]
CMD ["help"]
